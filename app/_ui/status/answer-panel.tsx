import { type Icon, IconAlertTriangle, IconCircleCheck, IconCircleX, IconClock } from "@tabler/icons-react";
import type { ReactNode } from "react";
import { Panel } from "../layout/panel.tsx";
import css from "./answer-panel.module.css";
import { Glyph } from "./glyph.tsx";

type AnswerTone = "good" | "warn" | "bad" | "idle";
const icons: Record<AnswerTone, Icon> = {
  good: IconCircleCheck,
  warn: IconAlertTriangle,
  bad: IconCircleX,
  idle: IconClock,
};

type Props = { tone: AnswerTone; title: ReactNode; children: ReactNode };

/** The first sentence of a monitoring page. */
export function AnswerPanel({ tone, title, children }: Props) {
  return (
    <Panel className={css.answer} aria-label="Summary">
      <Glyph tone={tone} icon={icons[tone]} size="lg" />
      <div className="grow">
        <h2>{title}</h2>
        <p>{children}</p>
      </div>
    </Panel>
  );
}
