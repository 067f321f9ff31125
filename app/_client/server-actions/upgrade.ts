"use client";
import { type FormField, listOpenDialogs, readDialogTitle, readFormFields } from "../forms/form-fields.ts";
import { createStore } from "../store.ts";

/** The next version of Snapkeep reads this, so only add to it. `value` is null for a secret. */
export type KeptField = { label: string; nth: number; value: string | boolean | null };
export type KeptInput = {
  href: string;
  page: KeptField[];
  dialog: { title: string; fields: KeptField[] } | null;
};
export const keptInputKey = "snapkeep.kept-input";

/** Whether this page is from another build than the server. */
export const isPageOutdated = createStore(false);

/** Next throws an error of this name if the server doesn't know an action. Each build has its own IDs for them. */
const errorName = "UnrecognizedActionError";
export const isUpgradeError = (error: unknown): error is Error & { name: typeof errorName } =>
  error instanceof Error && error.name === errorName;

/** Passes on the failure of an action. After an upgrade, it says so, and any reload keeps the input. */
export function handleUpgradeAndRethrow(error: unknown): never {
  if (isUpgradeError(error)) {
    error.message = "Snapkeep was upgraded since this page was loaded. Reload it, then try again.";
    window.addEventListener("pagehide", saveInputForReload);
    isPageOutdated.set(true);
  }
  throw error;
}

/** A revealed password has the type "text". A name that confirms a restore must be typed again, too. */
const isSecret = ({ element, label, isText, value }: FormField): boolean =>
  isText &&
  (element.closest("[type=password],.mantine-PasswordInput-root") !== null ||
    /secret|password|token|key|code|confirm/i.test(label) ||
    /\/\/[^/\s]*@|PRIVATE KEY|SECRET-KEY/i.test(String(value)));

/** The choices of dangerous actions, such as accepted warnings, must be made again. */
const shouldSaveField = ({ element, isText }: FormField): boolean =>
  isText || element.closest("form:not(:has([data-variant^=danger]))") !== null;

const captureFields = (scope: Element): KeptField[] =>
  readFormFields(scope)
    .map((field, index, fields) => {
      const { label, value } = field;
      if (!shouldSaveField(field) || (isSecret(field) && value === "")) return null;
      const nth = fields.slice(0, index).filter((earlierField) => earlierField.label === label).length;
      return { label, nth, value: isSecret(field) ? null : value };
    })
    .filter((field) => field !== null);

/** Saves the input in the console for the next page of this tab, without secrets. */
export function saveInputForReload(): void {
  const page = document.getElementById("page");
  if (page === null) return;
  const [dialog] = listOpenDialogs();
  const savedInput: KeptInput = {
    href: window.location.href,
    page: captureFields(page),
    dialog: dialog === undefined ? null : { title: readDialogTitle(dialog), fields: captureFields(dialog) },
  };
  // React renders an error page again after it has removed the fields.
  if (savedInput.page.length === 0 && savedInput.dialog === null) return;
  try {
    sessionStorage.setItem(keptInputKey, JSON.stringify(savedInput));
  } catch {
    // Browsers can forbid storage.
  }
}
