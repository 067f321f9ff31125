// Without zod, because the browser imports this file.

/** The page of a change that waits for approval. */
export const changeHref = (id: string): string => `/schedules#${id}`;
