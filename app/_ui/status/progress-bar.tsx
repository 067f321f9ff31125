import css from "./phases.module.css";
import type { UiTone } from "./states.ts";

type BarProps = { percent: number | null; label: string; tone?: UiTone };

/** A progress bar; `percent: null` means that the progress is unknown. */
export function ProgressBar({ percent, label, tone = "run" }: BarProps) {
  const value = percent === null ? {} : { "aria-valuenow": Math.round(percent) };
  return (
    <div
      className={css.track}
      role="progressbar"
      aria-label={label}
      aria-valuemin={0}
      aria-valuemax={100}
      {...value}
    >
      <div
        className={percent === null ? `${css.fill} ${css.unknown}` : css.fill}
        data-tone={tone}
        style={percent === null ? undefined : { width: `${Math.min(100, Math.max(0, percent))}%` }}
      />
    </div>
  );
}
