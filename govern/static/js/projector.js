// Fits the words on the projector into one screen, and pages through what is longer. Without it the page scrolls.
(() => {
  "use strict";
  const SIZES = ["large", "medium", "small"];
  const SECONDS_A_PAGE = 20;
  const KEYS = { ArrowRight: 1, ArrowDown: 1, PageDown: 1, " ": 1, ArrowLeft: -1, ArrowUp: -1, PageUp: -1 };
  let subject = null;
  let page = 0;
  let timer = null;

  const sheet = () => document.getElementById("sheet");
  // What does not fit flows into further columns, each as wide as the sheet. One column is one page.
  const countPages = () => Math.round(sheet().scrollWidth / sheet().clientWidth);

  const show = () => {
    const pages = countPages();
    page = (page + pages) % pages;
    const direction = document.dir === "rtl" ? -1 : 1;
    sheet().scrollLeft = direction * page * sheet().clientWidth;
    const counter = document.getElementById("pages");
    counter.hidden = pages === 1;
    counter.firstElementChild.textContent = `${page + 1} / ${pages}`;
  };

  const turn = (step) => {
    page += step;
    show();
  };

  const fit = () => {
    document.getElementById("main").classList.add("paged");
    for (const size of SIZES) {
      sheet().dataset.size = size;
      if (countPages() === 1) break;
    }
    // What needs several pages anyway need not be small.
    if (countPages() > 1) sheet().dataset.size = "medium";
    // The screen is also replaced when somebody votes, which must not lose the page.
    if (sheet().dataset.subject !== subject) {
      subject = sheet().dataset.subject;
      page = 0;
      clearInterval(timer);
      timer = setInterval(() => turn(1), SECONDS_A_PAGE * 1000);
    }
    show();
  };

  document.addEventListener("keydown", (event) => {
    if (!(event.key in KEYS)) return;
    event.preventDefault();
    // Whoever turns a page is reading it out, so it stays.
    clearInterval(timer);
    turn(KEYS[event.key]);
  });
  document.addEventListener("htmx:after:swap", fit);
  // After a failed poll, the room must not take an old quorum or count for the current one.
  const markStale = (isStale) => {
    document.getElementById("stale").hidden = !isStale;
    fit();
  };
  document.addEventListener("htmx:after:request", ({ detail: { ctx } }) => markStale(ctx.response.status >= 400));
  document.addEventListener("htmx:error", () => markStale(true));
  addEventListener("resize", fit);
  fit();
})();
