// Without zod, because the browser imports this file.

/** The page of a change that waits for approval. */
export const changeHref = (id: string): string => `/schedules#${id}`;

/** How long a drill or a restore proves that a datacenter can be restored. */
export const proofDaysMost = 35;
