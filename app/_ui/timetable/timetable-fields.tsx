"use client";
import { Radio, TextInput } from "@mantine/core";
import { type ReactNode, useId, useState } from "react";
import { type TimetableQueryInput, useSchedulePreview } from "#app/_client/shared-data/use-timetable.ts";
import { NextTimes } from "./next-times.tsx";
import { RepeatTimeFields } from "./repeat-time-fields.tsx";
import { detectCronRepeat, parseCronTime, type Repeat, rebuildCronForRepeat, repeats } from "./repeats.ts";
import css from "./timetable.module.css";

type Props = {
  value: TimetableQueryInput & { enabled: boolean };
  onCron: (cron: string) => void;
  /** The common schedules to offer. */
  choices: readonly Repeat[];
  /** Below the choices. */
  hint?: string;
  /** `Next runs` */
  nextTitle: string;
  /** Below the next times. */
  children: ReactNode;
};

/** Selects a common schedule with its time, or a cron expression, and shows the next times beside it. */
export function TimetableFields({ value, onCron, choices, hint, nextTitle, children }: Props) {
  const preview = useSchedulePreview(value);
  const cronProblem = preview?.problem?.field === "cron" ? preview.problem.text : null;
  const id = useId();
  // An expression can look like a common schedule while it is being typed.
  const [isCustom, setCustom] = useState(false);
  const repeat = isCustom ? undefined : choices.find((choice) => choice === detectCronRepeat(value.cron));
  const setCronAndCustomMode = (cron: string, custom: boolean) => {
    setCustom(custom);
    onCron(cron);
  };
  return (
    <div className={css.columns}>
      <div>
        <div role="radiogroup" aria-label="Frequency" className={css.choices}>
          {choices.map((choice) => (
            <div key={choice} className={css.choice}>
              <Radio
                name={id}
                label={repeats[choice].label}
                checked={choice === repeat}
                onChange={() => setCronAndCustomMode(rebuildCronForRepeat(value.cron, choice), false)}
              />
              {choice === repeat && (
                <RepeatTimeFields
                  repeat={choice}
                  value={parseCronTime(value.cron)}
                  onChange={(change) => onCron(rebuildCronForRepeat(value.cron, choice, change))}
                />
              )}
            </div>
          ))}
          <div className={css.choice}>
            <Radio name={id} label="Custom" checked={repeat === undefined} onChange={() => setCustom(true)} />
            {repeat === undefined ? (
              <TextInput
                aria-label="Cron expression"
                size="xs"
                className={css.cron}
                value={value.cron}
                error={cronProblem !== null}
                autoComplete="off"
                spellCheck={false}
                maxLength={100}
                onChange={(event) => setCronAndCustomMode(event.currentTarget.value, true)}
              />
            ) : (
              <span className="t3">cron expression</span>
            )}
          </div>
        </div>
        {hint !== undefined && <p className={css.hint}>{hint}</p>}
      </div>
      <div className={css.outlook}>
        <h3>{nextTitle}</h3>
        {repeat === undefined && (
          <p role="status" className={cronProblem === null ? "t2" : "c-bad"}>
            {cronProblem ?? (preview?.words || "Minute, hour, day of month, month, day of week.")}
          </p>
        )}
        {value.enabled ? (
          <NextTimes label={nextTitle} preview={preview} timeZone={value.timeZone} />
        ) : (
          <p className="t3">None while this is turned off.</p>
        )}
        <div className={css.conclusion}>{children}</div>
      </div>
    </div>
  );
}
