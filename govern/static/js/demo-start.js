// Follows the demo's start in place, so that a screen reader hears each step once, and then opens the demo.
// Without scripts the page reloads itself.
(() => {
  "use strict";
  const AGAIN = 300;
  const bar = document.getElementById("demo-progress");
  const step = document.getElementById("demo-step");
  const say = (text) => { if (step.textContent !== text) step.textContent = text; };

  const ask = async () => {
    try {
      const answer = await fetch(location.href, { redirect: "manual" });
      const page = new DOMParser().parseFromString(await answer.text(), "text/html");
      const progress = page.getElementById(bar.id);
      if (!progress) { location.reload(); return; }
      bar.value = progress.value;
      say(page.getElementById(step.id).textContent);
    } catch {
      say(step.dataset.stopped);
    }
    setTimeout(ask, AGAIN);
  };
  ask();
})();
