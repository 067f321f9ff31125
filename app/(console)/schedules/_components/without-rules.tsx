import type { UseQueryResult } from "@tanstack/react-query";
import { ListFrame } from "#app/_ui/lists/list-frame.tsx";

/** Replaces a form until the retention rules are loaded. It would show them as off, and could save that. */
export function WithoutRules({ query }: { query: UseQueryResult<object> }) {
  return (
    <ListFrame
      list={query}
      failed="Could not load the retention rules"
      goesOn="This doesn't affect scheduled snapshots."
      shape={[[4, 52]]}
    >
      {() => null}
    </ListFrame>
  );
}
