import type { ReactNode } from "react";
import css from "./alternatives.module.css";

/** Alternatives, of which the user selects one. */
export function AlternativeList({ reason, children }: { reason?: string; children: ReactNode }) {
  return (
    <>
      {reason !== undefined && <p className={css.reason}>{reason}</p>}
      <ul className={css.ways}>{children}</ul>
    </>
  );
}

/** Its child is the button. */
export function AlternativeItem({
  title,
  text,
  children,
}: {
  title: string;
  text: string;
  children: ReactNode;
}) {
  return (
    <li>
      <div>
        <b className="med">{title}</b>
        <p className="fs12 t2">{text}</p>
      </div>
      {children}
    </li>
  );
}
