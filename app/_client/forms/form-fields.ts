export type FormField = { element: HTMLElement; label: string; isText: boolean; value: string | boolean };

const controls =
  "input:not([type=hidden],[type=file],[hidden]),textarea,[aria-haspopup=listbox],[role=radio]";

/** The fields of a page or a dialog, with the labels that users see. */
export function readFormFields(scope: Element): FormField[] {
  return [...scope.querySelectorAll<HTMLInputElement>(controls)].map((element) => {
    const { type, labels, ariaLabel, ariaChecked, ariaHasPopup, textContent } = element;
    const label = ariaLabel ?? labels?.[0]?.textContent ?? textContent;
    if (type === "checkbox" || type === "radio" || ariaChecked !== null)
      return { element, label, isText: false, value: element.checked ?? ariaChecked === "true" };
    return {
      element,
      label,
      isText: ariaHasPopup === null,
      value: type === "button" ? textContent : element.value,
    };
  });
}

export const listOpenDialogs = (): Element[] => [...document.querySelectorAll("[role=dialog][aria-modal]")];
export const readDialogTitle = (dialog: Element): string => dialog.querySelector("h2")?.textContent ?? "";
