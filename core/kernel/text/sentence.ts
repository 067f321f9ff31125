/** Adds a full stop if there is none, so that another sentence can follow. Consul's own texts have none. */
export function ensureFullStop(text: string): string {
  return text === "" || /[.…!?]$/.test(text) ? text : `${text}.`;
}
