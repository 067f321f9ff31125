import { listOpenDialogs, readDialogTitle, readFormFields } from "#app/_client/forms/form-fields.ts";
import type { KeptField, KeptInput } from "#app/_client/server-actions/upgrade.ts";
import { hideToast, showToast } from "#app/_ui/status/toast.ts";

const id = "refill";
const stepMs = 50;
/** How long the code of a form, or a list's options, may need to appear. */
const patienceMs = 5_000;

const waitOneStep = () => new Promise((resolve) => setTimeout(resolve, stepMs));

async function waitFor<T>(find: () => T | undefined, isInTime: () => boolean): Promise<T | undefined> {
  while (find() === undefined && isInTime()) await waitOneStep();
  return find();
}

function createTimeLimitCheck(ms: number): () => boolean {
  const endMs = performance.now() + ms;
  return () => performance.now() < endMs;
}

/** React ignores a value that is set through the element itself. */
function setInputValue(element: HTMLElement, text: string): void {
  Object.getOwnPropertyDescriptor(Object.getPrototypeOf(element), "value")?.set?.call(element, text);
  element.dispatchEvent(new Event("input", { bubbles: true }));
}

async function selectListOption(list: HTMLElement, text: string): Promise<void> {
  list.click();
  const listOptions = () => [...document.querySelectorAll<HTMLElement>("[role=option]")];
  const hasWantedText = (option: HTMLElement) => option.textContent === text && option.checkVisibility();
  (
    (await waitFor(() => listOptions().find(hasWantedText), createTimeLimitCheck(patienceMs))) ?? list
  ).click();
}

/** Fills one field after the other, because a choice can add further fields. @returns the unfilled fields */
async function fillFieldsAndListUnfilled(
  scope: Element,
  savedFields: readonly KeptField[],
): Promise<KeptField[]> {
  const open: KeptField[] = [];
  let isInTime = createTimeLimitCheck(patienceMs);
  for (const savedField of savedFields) {
    const { label, nth, value } = savedField;
    const find = () => readFormFields(scope).filter((field) => field.label === label)[nth];
    const isFieldFilledOrEnabled = () => find()?.value === value || find()?.element.matches(":enabled");
    const field =
      value === null
        ? undefined
        : await waitFor(() => (isFieldFilledOrEnabled() ? find() : undefined), isInTime);
    if (field !== undefined && field.value !== value) {
      // A list in a closed section shows no options, and the user has to see what to check.
      field.element.closest("details")?.setAttribute("open", "");
      if (typeof value !== "string") field.element.click();
      else if (field.isText) setInputValue(field.element, value);
      else await selectListOption(field.element, value);
      await waitOneStep();
      isInTime = createTimeLimitCheck(patienceMs);
    }
    if (find()?.value !== value && value !== "" && value !== false) open.push(savedField);
  }
  return open;
}

/** Buttons that end in "…" only open a dialog. Without one of that name, the user opens it. */
async function reopenAndFillDialog({
  title,
  fields,
}: NonNullable<KeptInput["dialog"]>): Promise<KeptField[] | null> {
  const { pathname } = window.location;
  const find = () => listOpenDialogs().find((openDialog) => readDialogTitle(openDialog) === title);
  const buttons = [...document.querySelectorAll<HTMLElement>("#page button")];
  if (find() === undefined) buttons.find((button) => button.textContent === `${title}…`)?.click();
  if ((await waitFor(find, createTimeLimitCheck(patienceMs / 5))) === undefined)
    showToast({ id, tone: "warn", autoClose: false, title: `Open “${title}” again to get your input back` });
  const dialog = await waitFor(find, () => window.location.pathname === pathname);
  hideToast(id);
  return dialog === undefined ? null : fillFieldsAndListUnfilled(dialog, fields);
}

/** Puts back what `saveInputForReload` saved before the reload, and names what is left to enter. It submits nothing. */
export async function refillForms({ href, page, dialog }: KeptInput): Promise<void> {
  const main = document.getElementById("page");
  if (href !== window.location.href || main === null) return;
  const inDialog = dialog?.fields.length ? reopenAndFillDialog(dialog) : [];
  const [ofPage, ofDialog] = await Promise.all([fillFieldsAndListUnfilled(main, page), inDialog]);
  if (ofDialog === null || ![...page, ...(dialog?.fields ?? [])].some(({ value }) => value !== "")) return;
  const open = [...ofPage, ...ofDialog].map(({ label, value }) =>
    typeof value === "string" ? `${label} (${value})` : label,
  );
  const title = "Check your input, then try again";
  if (open.length === 0) showToast({ id, tone: "good", title });
  else
    showToast({
      id,
      tone: "warn",
      autoClose: false,
      title,
      message: `Re-enter these fields: ${open.join(", ")}.`,
    });
}
