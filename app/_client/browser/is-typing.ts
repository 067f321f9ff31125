/** True if a key press belongs to a field, menu or dialog instead of the page. Checkboxes in rows don't count. */
export function shouldIgnoreShortcut(event: KeyboardEvent): boolean {
  const target = event.target;
  if (!(target instanceof HTMLElement)) return false;
  if (document.querySelector("[role='dialog'][aria-modal='true'], [role='alertdialog'][aria-modal='true']"))
    return true;
  if (target.isContentEditable) return true;
  return (
    target.closest("input:not([type='checkbox']), textarea, select, [role='menu'], [role='listbox']") !== null
  );
}
