import type { ReactNode } from "react";
import css from "./page-head.module.css";

type Props = {
  title: ReactNode;
  /** For a title that says more than the page's name in the top bar. */
  showsTitleOnPhone?: boolean;
  sub?: ReactNode;
  badge?: ReactNode;
  actions?: ReactNode;
};

/** The first line of a page: the title, a fact in gray, and the actions, with the primary button last. */
export function PageHead({ title, showsTitleOnPhone, sub, badge, actions }: Props) {
  return (
    <div className={css.head}>
      <h1 data-on-phone={showsTitleOnPhone || undefined}>{title}</h1>
      {badge}
      {sub !== undefined && <span className={css.sub}>{sub}</span>}
      {actions !== undefined && <div className={css.actions}>{actions}</div>}
    </div>
  );
}
