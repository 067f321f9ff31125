import {
  type Icon,
  IconAlertTriangle,
  IconCircleCheck,
  IconCircleX,
  IconClockExclamation,
  IconInfoCircle,
  IconLoader2,
} from "@tabler/icons-react";
import type { ReactNode } from "react";
import { joinClassNames } from "../theme/join-class-names.ts";
import css from "./note.module.css";
import type { UiTone } from "./states.ts";

const icons: Record<UiTone, Icon> = {
  good: IconCircleCheck,
  warn: IconAlertTriangle,
  late: IconClockExclamation,
  bad: IconCircleX,
  run: IconLoader2,
  idle: IconInfoCircle,
};

type Props = {
  tone?: UiTone;
  /** The first sentence, in medium weight. */
  title?: ReactNode;
  children?: ReactNode;
  /** A link or a small button at the right. */
  action?: ReactNode;
  icon?: Icon;
  /**
   * `alert` is announced at once, for results and errors; `status` politely. Leave it out for notes that are part of
   * the page from the start.
   */
  role?: "alert" | "status";
  className?: string;
};

/** One or two sentences about the content beside them. */
export function Note({ tone = "idle", title, children, action, icon, role, className }: Props) {
  const Picture = icon ?? icons[tone];
  return (
    <div className={joinClassNames(css.note, className)} data-tone={tone} role={role}>
      <Picture aria-hidden className={tone === "run" ? "spin" : undefined} />
      <div className={css.body}>
        {title !== undefined && <b>{title}</b>}
        {title !== undefined && children !== undefined && " "}
        {children}
      </div>
      {action !== undefined && <div className={css.action}>{action}</div>}
    </div>
  );
}
