/**
 * For data that never changes, and for requests that write to the audit log or take a snapshot. All other data is
 * polled if the server can't report changes.
 */
export const neverRefetch = {
  staleTime: ({ state }: { state: { data: unknown } }): 0 | "static" =>
    state.data === undefined ? 0 : "static",
  refetchOnWindowFocus: false,
};
