// Without zod, because the browser imports this file.

/** The page of a change that waits for approval. */
export const changeHref = (id: string): string => `/schedules#${id}`;

/** How long a drill or a restore proves that a datacenter can be restored. */
export const proofDaysMost = 35;

/** Teams delete records on purpose every day, so a channel only gets this alert if its settings name it. */
const onRequest: readonly string[] = ["loss"];

/** Whether a channel gets an alert. @param only the alerts that it names. Without any, it gets the usual ones. */
export const isChosen = (only: readonly string[], condition: string): boolean =>
  only.length === 0 ? !onRequest.includes(condition) : only.includes(condition);
