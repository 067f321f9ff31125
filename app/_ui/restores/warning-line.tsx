import { IconChevronRight } from "@tabler/icons-react";
import type { ReactNode } from "react";
import { StateIcon } from "../status/state-text.tsx";
import css from "./warning-line.module.css";

type Props = {
  title: string;
  /** The fact that matters most. It is only shown if there is room. */
  fact?: ReactNode;
  /** Gray text at the right. */
  note?: string;
  startsOpen: boolean;
  children: ReactNode;
};

/** A warning in a list, as one line until it is opened. */
export function WarningLine({ title, fact, note, startsOpen, children }: Props) {
  return (
    <li className={css.line}>
      <details open={startsOpen} suppressHydrationWarning>
        <summary className={`focus-inside ${css.summary}`}>
          <IconChevronRight size={14} className={css.chevron} aria-hidden />
          <StateIcon state="warning" label="Warning" />
          <span className="med">{title}</span>
          <span className={`t3 fs12 ${css.fact}`} aria-hidden>
            <span>{fact}</span>
          </span>
          {note !== undefined && <span className={`t2 fs12 ${css.note}`}>{note}</span>}
        </summary>
        <div className={css.body}>{children}</div>
      </details>
    </li>
  );
}

/** The first sentence of a warning's text. */
export const takeFirstSentence = (text: string): string => text.split(/(?<=\.) (?=[A-Z])/)[0] ?? "";

export const describeAcceptance = (isAccepted: boolean, byName: string): string =>
  `Warning ${isAccepted ? "accepted" : "not accepted"} by ${byName}`;
