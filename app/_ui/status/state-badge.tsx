import type { ReactNode } from "react";
import { joinClassNames } from "../theme/join-class-names.ts";
import css from "./state.module.css";
import { getStateSpec, isRunningState, type StateName } from "./states.ts";

type Props = { state: StateName; word?: ReactNode; size?: "md" | "lg"; className?: string };

/** A state as a badge, only for problems and at most one per row. Page headers can use `lg` for good states. */
export function StateBadge({ state, word, size = "md", className }: Props) {
  const spec = getStateSpec(state);
  return (
    <span className={joinClassNames(css.badge, className)} data-tone={spec.tone} data-size={size}>
      <spec.icon aria-hidden className={isRunningState(state) ? "spin" : undefined} />
      {word ?? spec.word}
    </span>
  );
}

/** A small grey label: a count beside a title, a source, a role. */
export function Tag({ children }: { children: ReactNode }) {
  return <span className={css.tag}>{children}</span>;
}
