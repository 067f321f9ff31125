import type { ReactNode } from "react";
import { useViewer } from "#app/_client/session/use-viewer.ts";
import { Panel } from "../layout/panel.tsx";
import { Ago, Time } from "../text/time.tsx";
import css from "./request-panel.module.css";

type Props = {
  byName: string;
  /** Also true for a request by one of the viewer's API tokens, which keeps its name. */
  isOwn?: boolean;
  /** What the user did: "requested this restore". */
  action: string;
  at: string | null;
  reason: string;
  /** Lists of accepted warnings and of later events. */
  children?: ReactNode;
};

/** Who wanted a restore, when and why. */
export function RestoreRequesterPanel({ byName, isOwn, action, at, reason, children }: Props) {
  const viewer = useViewer();
  return (
    <Panel aria-label="Request" className={css.request}>
      <header className={css.head}>
        <h2>
          <b>
            <bdi>{isOwn && byName === viewer.name ? "You" : byName}</bdi>
          </b>{" "}
          {action}
        </h2>
        {at !== null && (
          <span className="t3 fs12">
            <Ago at={at} suffix=" ago" />, <Time at={at} />
          </span>
        )}
      </header>
      {reason !== "" && (
        <blockquote className={css.reason} dir="auto">
          <span className="sr-only">Reason: </span>
          {reason}
        </blockquote>
      )}
      {children}
    </Panel>
  );
}
