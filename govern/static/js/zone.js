// Offer the browser's time zone for a new cluster. Without this file the field starts empty.
(() => {
  "use strict";
  const field = document.querySelector("input[list='zones']");
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  const isKnown = [...field.list.options].some((option) => option.value === zone);
  // A browser that hides where it is says UTC. That is not in the list, so the field stays empty.
  if (!field.value && isKnown) field.value = zone;
})();
