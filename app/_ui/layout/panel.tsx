import type { ComponentProps, ReactNode } from "react";
import { joinClassNames } from "../theme/join-class-names.ts";
import css from "./panel.module.css";

/** A section with a border. Give it an `aria-labelledby` or a PanelHeader. */
export function Panel({ className, ...rest }: ComponentProps<"section">) {
  return <section {...rest} className={joinClassNames(css.panel, className)} />;
}

type HeaderProps = {
  title: ReactNode;
  /** Gray text after the title. */
  sub?: ReactNode;
  /** Buttons and figures at the right. */
  actions?: ReactNode;
  /** No line below, for a chart or a strip that follows at once. */
  flush?: boolean;
  as?: "h2" | "h3";
  id?: string;
  children?: ReactNode;
};

export function PanelHeader({
  title,
  sub,
  actions,
  flush = false,
  as: Heading = "h2",
  id,
  children,
}: HeaderProps) {
  return (
    <header className={css.header} data-flush={flush || undefined}>
      <Heading className={css.title} id={id}>
        {title}
      </Heading>
      {sub !== undefined && <span className={css.sub}>{sub}</span>}
      {children}
      {actions !== undefined && <div className={css.actions}>{actions}</div>}
    </header>
  );
}

export function PanelBody({ className, ...rest }: ComponentProps<"div">) {
  return <div {...rest} className={joinClassNames(css.body, className)} />;
}

export function PanelFooter({ className, ...rest }: ComponentProps<"footer">) {
  return <footer {...rest} className={joinClassNames(css.footer, className)} />;
}
