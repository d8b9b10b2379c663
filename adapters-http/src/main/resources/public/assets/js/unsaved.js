// For a page with several forms: sending one of them keeps what was typed in the others, and leaving asks first.
const unsaved = new Set(document.querySelectorAll("[data-unsaved] [name]:not(button, [type=hidden])"));
const { draft } = document.querySelector("[data-draft]").dataset; // whose, and of what
const before = JSON.parse(sessionStorage.getItem(draft) ?? "[]");
sessionStorage.clear(); // also what somebody else has typed in this tab

for (const [name, value, checked, seen] of before) {
  const [field] = document.getElementsByName(name);
  if (field) { // it may be gone by now
    unsaved.add(Object.assign(field, { value, checked }));
    if (seen && field.form.elements.seen) { // what the form showed when this was typed, so that a newer change is not overwritten
      field.form.elements.seen.value = seen;
    }
  }
}

document.addEventListener("input", event => unsaved.add(event.target));
document.addEventListener("submit", event => {
  unsaved.forEach(field => field.form === event.target && unsaved.delete(field));
  if (new URL(event.target.action).pathname === location.pathname) { // which answers with this page again
    const kept = [...unsaved].filter(field => !/password|file/.test(field.type));
    sessionStorage.setItem(draft, JSON.stringify(kept.map(field => [field.name, field.value, field.checked, field.form.elements.seen?.value])));
    unsaved.clear();
  }
});
addEventListener("beforeunload", event => unsaved.size > 0 && event.preventDefault());
