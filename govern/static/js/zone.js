// Propose the browser's time zone for a new cluster, the zone's country and the country's currency.
// Without this file the fields start empty, and the server fills in the last two.
(() => {
  "use strict";
  const field = document.querySelector("input[list='zones']");
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  const isKnown = [...field.list.options].some((option) => option.value === zone);
  // A browser that hides where it is says UTC. That is not in the list, so the field stays empty.
  if (!field.value && isKnown) field.value = zone;

  // Keep a field at what is proposed for it, until the person chooses something else.
  function follow(source, target, propose) {
    let proposed = propose();
    if (!target.value) target.value = proposed;
    // Not on "change": that comes when the person enters the next field, and what they type would be appended.
    source.addEventListener("input", () => {
      const isUntouched = !target.value || target.value === proposed;
      proposed = propose();
      if (!isUntouched) return;
      target.value = proposed;
      target.dispatchEvent(new Event("input"));
    });
  }

  const { country, currency } = field.form.elements;
  const zones = [...field.list.options];
  const currencies = [...document.getElementById("currencies").options];
  follow(field, country, () => zones.find((option) => option.value === field.value)?.dataset.country ?? "");
  follow(country, currency, () => currencies.find((option) => option.dataset.country === country.value)?.value ?? "");
})();
