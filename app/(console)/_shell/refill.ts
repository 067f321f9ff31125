import { fieldsIn, openDialogs, titleOf } from "#app/_client/form-fields.ts";
import type { KeptField, KeptInput } from "#app/_client/upgrade.ts";
import { hideToast, toast } from "#app/_ui/status/toast.ts";

const id = "refill";
const stepMs = 50;
/** How long the code of a form, or a list's options, may need to appear. */
const patienceMs = 5_000;

const pause = () => new Promise((resolve) => setTimeout(resolve, stepMs));

async function waitFor<T>(find: () => T | undefined, isInTime: () => boolean): Promise<T | undefined> {
  while (find() === undefined && isInTime()) await pause();
  return find();
}

function within(ms: number): () => boolean {
  const endMs = performance.now() + ms;
  return () => performance.now() < endMs;
}

/** React ignores a value that is set through the element itself. */
function type(element: HTMLElement, text: string): void {
  Object.getOwnPropertyDescriptor(Object.getPrototypeOf(element), "value")?.set?.call(element, text);
  element.dispatchEvent(new Event("input", { bubbles: true }));
}

async function choose(list: HTMLElement, text: string): Promise<void> {
  list.click();
  const options = () => [...document.querySelectorAll<HTMLElement>("[role=option]")];
  const isWanted = (one: HTMLElement) => one.textContent === text && one.checkVisibility();
  ((await waitFor(() => options().find(isWanted), within(patienceMs))) ?? list).click();
}

/** Fills one field after the other, because a choice can add further fields. @returns those that stay open */
async function fill(scope: Element, kept: readonly KeptField[]): Promise<KeptField[]> {
  const open: KeptField[] = [];
  let isInTime = within(patienceMs);
  for (const one of kept) {
    const { label, nth, value } = one;
    const find = () => fieldsIn(scope).filter((field) => field.label === label)[nth];
    const isReady = () => find()?.value === value || find()?.element.matches(":enabled");
    const field =
      value === null ? undefined : await waitFor(() => (isReady() ? find() : undefined), isInTime);
    if (field !== undefined && field.value !== value) {
      // A list in a closed section shows no options, and the user has to see what to check.
      field.element.closest("details")?.setAttribute("open", "");
      if (typeof value !== "string") field.element.click();
      else if (field.isText) type(field.element, value);
      else await choose(field.element, value);
      await pause();
      isInTime = within(patienceMs);
    }
    if (find()?.value !== value && value !== "" && value !== false) open.push(one);
  }
  return open;
}

/** Buttons that end in "…" only open a dialog. Without one of that name, the user opens it. */
async function fillDialog({ title, fields }: NonNullable<KeptInput["dialog"]>): Promise<KeptField[] | null> {
  const { pathname } = window.location;
  const find = () => openDialogs().find((one) => titleOf(one) === title);
  const buttons = [...document.querySelectorAll<HTMLElement>("#page button")];
  if (find() === undefined) buttons.find((one) => one.textContent === `${title}…`)?.click();
  if ((await waitFor(find, within(patienceMs / 5))) === undefined)
    toast({ id, tone: "warn", autoClose: false, title: `Open “${title}” again to get your input back` });
  const dialog = await waitFor(find, () => window.location.pathname === pathname);
  hideToast(id);
  return dialog === undefined ? null : fill(dialog, fields);
}

/** Puts back what `keepInput` saved before the reload, and names what is left to enter. It submits nothing. */
export async function refill({ href, page, dialog }: KeptInput): Promise<void> {
  const main = document.getElementById("page");
  if (href !== window.location.href || main === null) return;
  const inDialog = dialog?.fields.length ? fillDialog(dialog) : [];
  const [ofPage, ofDialog] = await Promise.all([fill(main, page), inDialog]);
  if (ofDialog === null || ![...page, ...(dialog?.fields ?? [])].some(({ value }) => value !== "")) return;
  const open = [...ofPage, ...ofDialog].map(({ label, value }) =>
    typeof value === "string" ? `${label} (${value})` : label,
  );
  const title = "Check your input, then try again";
  if (open.length === 0) toast({ id, tone: "good", title });
  else
    toast({
      id,
      tone: "warn",
      autoClose: false,
      title,
      message: `Re-enter these fields: ${open.join(", ")}.`,
    });
}
