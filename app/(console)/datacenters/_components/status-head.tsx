import { IconAlertTriangle, IconCircleCheck, IconCircleX, IconHelpCircle } from "@tabler/icons-react";
import type { ReactNode } from "react";
import { Glyph } from "#app/_ui/status/glyph.tsx";
import { LocalTimes } from "#app/_ui/text/local-times.tsx";
import type { DatacenterTone, Phrase } from "#core/monitoring/datacenters/contract.ts";
import { uiToneByStatusTone } from "../_lib/tones.ts";
import css from "./status.module.css";

const icons = {
  good: IconCircleCheck,
  neutral: IconHelpCircle,
  warning: IconAlertTriangle,
  bad: IconCircleX,
};

export function StatusGlyph({ tone }: { tone: DatacenterTone }) {
  return <Glyph tone={uiToneByStatusTone[tone]} icon={icons[tone]} size="lg" />;
}

type Props = { tone: DatacenterTone; headline: ReactNode; sentence: string | Phrase; children?: ReactNode };

/** The status as the header of the page, with its buttons. Screen readers announce a new headline. */
export function StatusHead({ tone, headline, sentence, children }: Props) {
  return (
    <section className={css.head} aria-label="Summary">
      <StatusGlyph tone={tone} />
      <div className={css.words}>
        <h1 aria-live="polite">{headline}</h1>
        <p className="t2">
          <LocalTimes text={sentence} />
        </p>
      </div>
      <div className={css.actions}>{children}</div>
    </section>
  );
}
