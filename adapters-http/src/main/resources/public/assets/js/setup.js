import "./once.js";

// Suggests the browser's time zone for the studio.
const zone = document.getElementById("timeZone");
if (zone && !zone.value) {
  zone.value = Intl.DateTimeFormat().resolvedOptions().timeZone;
}
