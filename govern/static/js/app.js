// Comforts only: every link and form works without this file.
(() => {
  "use strict";
  const find = (selector, root = document) => root.querySelector(selector);
  const all = (selector, root = document) => [...root.querySelectorAll(selector)];
  const typing = (node) => node.closest("input, textarea, select, [contenteditable]");
  const store = (() => { try { return sessionStorage; } catch { return null; } })();
  const DRAFT = "draft:";
  const SENT = "sent:";

  // the live region reads out what a swap changed
  const announce = (text) => {
    const live = find("#live");
    if (!live || !text) return;
    live.textContent = "";
    setTimeout(() => { live.textContent = text.trim(); }, 60);
  };

  // a large block is open on wide screens, and stays as one has left it
  const folds = new Map();
  document.addEventListener("click", (event) => {
    const fold = event.target.closest("details[data-fold] > summary")?.parentElement;
    if (fold) folds.set(fold.id, !fold.open);
  });
  // a list that others change stays scrolled to where one has left it
  const scrolled = new Map();
  document.addEventListener("scroll", ({ target }) => {
    if (target.matches?.("[data-scroll]")) scrolled.set(target.id, target.scrollTop);
  }, true);

  // what needs a script appears only with one
  const prepare = (root) => {
    all("details[data-fold]", root).forEach((node) => { node.open = folds.get(node.id) ?? matchMedia("(min-width: 76rem)").matches; });
    all("[data-scroll]", root).forEach((node) => { node.scrollTop = scrolled.get(node.id) ?? 0; });
    all("[data-dismiss], [data-copy]", root).forEach((node) => { node.hidden = false; });
    all("form[data-keep]", root).forEach(restore);
    all("form").forEach(countSelected);
  };

  // a refused page goes to its summary, a refused block to its first field
  const showErrors = (root) => {
    const field = find('[aria-invalid="true"]', root);
    if (!field) return false;
    field.focus();
    announce(all(".err", root).map((node) => node.textContent).join(" "));
    return true;
  };
  const goTo = (control) => {
    (control.closest(".field") || control).scrollIntoView({ block: "start" });
    control.focus({ preventScroll: true });
  };
  const goToField = (event) => {
    const link = event.target.closest(".errsum a[href^='#']");
    const target = link && document.getElementById(link.hash.slice(1));
    if (!target) return;
    const control = target.matches("input, select, textarea") ? target : find("input, select, textarea", target);
    if (!control) return;
    event.preventDefault();
    goTo(control);
  };

  // typed text survives leaving the page: kept in this tab until the form has been taken
  const key = (form) => location.pathname + "#" + (form.id || "form");
  const texts = (form) => all("textarea[name], input[type='text'][name], input:not([type])[name]", form);
  const marks = (form) => all("input[type='hidden'][name$='-seen']", form); // tell which text one went on from
  const keep = (form) => {
    const typed = {};
    texts(form).forEach((node) => { if (node.value !== node.defaultValue) typed[node.name] = node.value; });
    if (Object.keys(typed).length) {
      marks(form).forEach((node) => { typed[node.name] = node.value; });
      store?.setItem(DRAFT + key(form), JSON.stringify(typed));
    } else store?.removeItem(DRAFT + key(form));
  };
  const whenReady = (act) => {
    if (document.readyState === "complete") act();
    else addEventListener("load", () => setTimeout(act)); // htmx starts on a timer, which may fire after the page has loaded
  };
  const restore = (form) => {
    const kept = store?.getItem(DRAFT + key(form));
    if (!kept) return;
    const typed = JSON.parse(kept);
    const saves = marks(form).length > 0;
    texts(form).forEach((node) => {
      if (!(node.name in typed) || (node.value && !saves) || node.value === typed[node.name]) return;
      node.closest("details.folded, details.more")?.setAttribute("open", "");
      if (!saves) { node.value = typed[node.name]; return; }
      whenReady(() => { // as if it was typed now: it saves itself, or shows both texts
        node.value = typed[node.name];
        node.dispatchEvent(new Event("input", { bubbles: true }));
      });
    });
    marks(form).forEach((node) => { node.value = typed[node.name] ?? node.value; });
  };
  // Who leaves a page whose text saves itself waits until that is done, three seconds at most.
  const unsaved = () => all("textarea[data-hx-post]").filter((node) => ![node.defaultValue, node.dataset.kept].includes(node.value));
  const saveFirst = (event) => {
    const link = event.target.closest("a[href]");
    if (!link || link.target || link.matches("[hx-get], [download], [href^='#'], #no-answer a")) return;
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    if (!unsaved().length) return;
    event.preventDefault();
    const limit = Date.now() + 3000;
    const leave = () => {
      if (unsaved().length && Date.now() < limit) setTimeout(leave, 100);
      else location.assign(link.href);
    };
    leave();
  };
  const stored = (kind) => Object.keys(store || {}).filter((name) => name.startsWith(kind));
  const forgetSent = () => {
    // A form that never arrived must find its text again: a failure, or a step back from one, ends only the waiting.
    const wentBack = performance.getEntriesByType("navigation")[0]?.type === "back_forward";
    const taken = !wentBack && !find("[data-failed]");
    stored(SENT).forEach((name) => {
      if (taken) store.removeItem(DRAFT + name.slice(SENT.length));
      store.removeItem(name);
    });
  };
  const forgetTaken = (form) => [DRAFT, SENT].forEach((kind) => store?.removeItem(kind + key(form)));
  const forgetAll = () => [DRAFT, SENT].flatMap(stored).forEach((name) => store.removeItem(name));

  // selecting rows
  const selectAll = (form, wanted) => {
    all(".sel input[type='checkbox']", form).forEach((box) => { box.checked = wanted && !box.matches("[data-apart]"); });
  };
  const countSelected = (form) => {
    const output = find("[data-selected]", form);
    if (!output) return;
    const boxes = all(".sel input[type='checkbox']:not([data-all])", form);
    const chosen = boxes.filter((box) => box.checked).length;
    output.textContent = chosen;
    const master = find("[data-all]", form);
    if (master) {
      master.checked = chosen > 0 && boxes.every((box) => box.checked || box.matches("[data-apart]"));
      master.indeterminate = chosen > 0 && !master.checked;
    }
  };

  document.addEventListener("keydown", (event) => {
    if (event.key === "Escape") all(".who[open], .menu[open]").forEach((node) => { node.open = false; find("summary", node).focus(); });
    if (event.ctrlKey || event.metaKey || event.altKey || typing(event.target)) return;
    const hot = all("[data-hotkey]").find((node) => node.dataset.hotkey === event.key);
    if (hot) { event.preventDefault(); hot.focus(); if (hot.matches("a, button")) hot.click(); return; }
    if (event.key !== "/") return;
    const box = all("#q, [type='search']").find((node) => node.offsetParent);
    if (!box) return;
    event.preventDefault();
    box.focus();
    box.select();
  });

  document.addEventListener("click", (event) => {
    goToField(event);
    saveFirst(event);
    all(".menu[open]").forEach((node) => { node.open = node.contains(event.target); });
    const dismiss = event.target.closest("[data-dismiss]");
    if (dismiss) { dismiss.closest(".note").remove(); find("#main")?.focus(); }
    const copy = event.target.closest("[data-copy]");
    if (copy) navigator.clipboard?.writeText(copy.dataset.copy).then(() => announce(copy.textContent));
    if (event.target.hash === "#rules") find("#rules").parentElement.open = true; // not every browser does
    if (event.target.closest("[data-forget]")) forgetAll();
  });

  // a file that is too large is named before it is sent
  const nameLarge = (node) => {
    const note = find("[data-too-large]", node.form);
    const large = [...node.files].filter((file) => file.size > Number(node.dataset.largest));
    note.hidden = !large.length;
    note.lastElementChild.textContent = large.map((file) => file.name).join(", ");
  };

  const tickRow = (question) => {
    find(".sel input", question.closest("tr")).checked = Boolean(question.value);
  };
  const answerAll = (form, answer) => {
    all("[data-question]", form).forEach((question) => { question.value = answer; tickRow(question); });
  };

  document.addEventListener("input", (event) => {
    const form = event.target.form;
    if (!form) return;
    if (event.target.matches("[data-largest]")) nameLarge(event.target);
    if (form.matches("[data-keep]")) keep(form);
    if (event.target.matches("[data-all]")) selectAll(form, event.target.checked);
    if (event.target.matches("[data-ticks]")) tickRow(event.target);
    if (event.target.matches("[data-answers-all]")) answerAll(form, event.target.value);
    if (event.target.closest(".sel, [data-ticks], [data-answers-all]")) countSelected(form);
  });

  // a form that holds only a file is sent when that is chosen
  document.addEventListener("change", ({ target }) => {
    if (target.files?.length && find("[data-sends-file]", target.form)) target.form.requestSubmit();
  });
  // After a step back the same file must be a change again.
  addEventListener("pageshow", () => all("[data-sends-file]").forEach((node) => node.closest("form").reset()));

  document.addEventListener("submit", (event) => {
    const form = event.target;
    if (form.matches("[data-keep]")) store?.setItem(SENT + key(form), "1");
    // A search without empty parts has a short address.
    if (form.method === "get") {
      const blank = [...form.elements].filter((node) => node.name && node.value === "");
      blank.forEach((node) => { node.disabled = true; });
      setTimeout(() => blank.forEach((node) => { node.disabled = false; }));
    }
  });

  // htmx
  const isSent = (ctx) => ctx.request.method !== "GET";
  document.addEventListener("htmx:config:request", ({ detail: { ctx } }) => {
    if (isSent(ctx)) return;
    const fields = ctx.request.body;
    [...fields.keys()].forEach((name) => { if (!fields.getAll(name).some(Boolean)) fields.delete(name); });
  });
  // htmx neither follows a link that is opened in a new tab nor lets the browser do so.
  document.addEventListener("click", (event) => {
    const isForNewTab = event.ctrlKey || event.metaKey || event.shiftKey;
    if (isForNewTab && event.target.closest("a[hx-get]")) event.stopPropagation();
  }, true);
  // A press while the answer to the one before is under way waits for it: the answer brings new buttons.
  const pressed = [];
  document.addEventListener("click", (event) => {
    const button = event.target.closest("form.htmx-request button[name][value]");
    if (!button) return;
    event.preventDefault();
    pressed.push([button.name, button.value]);
  });
  const pressNext = () => {
    if (!pressed.length || find("form.htmx-request")) return;
    const [name, value] = pressed.shift();
    const button = all("button[name][value]").find((node) => node.name === name && node.value === value);
    if (button) button.click();
    else pressNext();
  };

  // Firefox and Safari cut their requests as soon as the next page is asked for. That is no lost connection.
  let isLeaving = false;
  let submitted = null;
  addEventListener("submit", (event) => { if (!event.defaultPrevented) submitted = event.target; });
  addEventListener("beforeunload", () => { isLeaving = true; });
  // Safari on a phone has no "beforeunload".
  window.navigation?.addEventListener("navigate", ({ destination }) => { if (!destination.sameDocument) isLeaving = true; });
  // After a download or a step back the page is still in use.
  const stay = () => { isLeaving = false; submitted = null; };
  ["click", "input", "pageshow", "htmx:after:request"].forEach((name) => addEventListener(name, stay, true));
  // What was sent may really be lost, unless the page is left by the form that holds it.
  const isHarmless = (ctx) => isLeaving && (!isSent(ctx) || submitted?.contains(ctx.sourceElement));

  let formLost = false; // a poll must not hide that a ballot got no answer
  const hideLost = () => { if (!formLost) find("#lost")?.setAttribute("hidden", ""); };
  const showLost = (ctx) => {
    if (isSent(ctx)) formLost = true;
    const lost = find("#lost");
    if (!lost) return;
    lost.hidden = false;
    // A poll tries again by itself, and must not move a ballot from under a finger.
    if (!ctx.sourceElement.matches("[hx-trigger*='every']")) lost.scrollIntoView({ block: "center" });
  };
  // An error says itself what to do.
  const showFailure = (ctx) => {
    if ([502, 504].includes(ctx.response.status) || !ctx.text) { showLost(ctx); return; } // the proxy got no answer
    const failure = find("#no-answer");
    const wasPressed = ["submit", "click"].includes(ctx.sourceEvent.type);
    if (!failure || (failure.firstChild && !wasPressed)) return; // what is being read stays, but each press is answered
    failure.replaceChildren(...new DOMParser().parseFromString(ctx.text, "text/html").body.childNodes);
    failure.scrollIntoView({ block: "center" });
  };
  // A form that failed must find its text again.
  const keepDraft = ({ sourceElement: form }) => { if (form.matches("form[data-keep]")) store?.removeItem(SENT + key(form)); };

  document.addEventListener("htmx:before:request", (event) => {
    const { ctx } = event.detail;
    // A request that has waited its turn still has the fields and the target from before the last answer.
    // An element that must not lose it has "again" among its triggers.
    if (!ctx.sourceElement.isConnected || !ctx.target?.isConnected) {
      event.preventDefault();
      if (ctx.target && ctx.sourceElement.isConnected) ctx.sourceElement.dispatchEvent(new Event("again"));
      return;
    }
    if (!isSent(ctx)) return;
    formLost = false;
    hideLost();
  });
  document.addEventListener("htmx:after:request", (event) => {
    const { ctx } = event.detail;
    hideLost();
    if (ctx.response.status < 400) return;
    keepDraft(ctx);
    if (ctx.response.status === 422) return; // a refused form is shown in place
    event.preventDefault(); // any other error replaces nothing
    showFailure(ctx);
  });
  document.addEventListener("htmx:error", ({ detail: { ctx } }) => {
    if (!ctx) return;
    keepDraft(ctx);
    if (!isHarmless(ctx)) showLost(ctx);
  });

  // htmx would rewrite the entry in the history at any first swap, even while the browser is sending a form.
  document.addEventListener("htmx:before:swap", ({ detail: { ctx } }) => {
    if (!ctx.push && !ctx.hx.replaceurl) htmx.config.history = false;
  });
  document.addEventListener("htmx:finally:swap", () => { htmx.config.history = "reload"; });

  // Without a settle delay these three events follow each other at once, so there is one swap at a time.
  let swap = null;
  document.addEventListener("htmx:before:swap", ({ detail: { ctx, tasks } }) => {
    const hadFocus = tasks.some(({ target }) => target?.contains(document.activeElement));
    swap = { source: ctx.sourceElement, hadFocus, roots: [] };
  });
  document.addEventListener("htmx:after:settle", ({ target, detail: { task, newContent } }) => {
    const roots = task.swapSpec.style === "outerHTML" ? newContent : [target];
    swap.roots.push(...roots.filter((node) => node instanceof Element));
  });
  document.addEventListener("htmx:after:swap", ({ detail: { ctx } }) => swap.roots.forEach((root) => takeIn(root, ctx, swap)));
  const takeIn = (root, ctx, { source, hadFocus }) => {
    const sent = isSent(ctx);
    const taken = sent && ctx.response.status < 400;
    if (sent) setTimeout(pressNext);
    if (sent) find("#no-answer")?.replaceChildren();
    if (taken && source.matches("form[data-keep]")) forgetTaken(source);
    // A fragment does not count what waits, so the number of this place may be stale now. The next page has it again.
    if (taken && !source.matches("textarea")) {
      all("nav [aria-current=page] :is(.count, .count + .vh)").forEach((node) => node.remove());
    }
    if (root.dataset.saved && source.matches("textarea")) {
      source.dataset.kept = ctx.request.body.get(source.name); // also beside another one's text, which stands
      if (root.dataset.saved === "yes") source.defaultValue = source.dataset.kept;
      keep(source.form);
    }
    prepare(root);
    if (sent && showErrors(root)) return;
    const arrives = find("[data-arrives]", root);
    // The focus shows that the question has changed.
    if ((arrives && hadFocus) || (sent && document.activeElement === document.body)) {
      root.tabIndex = -1;
      root.focus({ preventScroll: true });
    }
    // A ballot comes into view with what stands above it, such as its agenda item.
    if (arrives && !typing(document.activeElement)) root.parentElement.scrollIntoView({ block: "start" });
    announce(all("[data-announce]", root).map((node) => node.textContent).join(" "));
  };

  forgetSent();
  prepare(document);
  // A form that was sent to a part of the page, such as a ballot, comes back there, once the browser has gone there itself.
  const wrong = location.hash && find('[aria-invalid="true"]');
  if (wrong) whenReady(() => goTo(wrong));
  else find("#error-summary")?.focus();
})();
