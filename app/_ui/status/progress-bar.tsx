import css from "./phases.module.css";

type BarProps = { percent: number | null; label: string };

/** A progress bar; `percent: null` means that the progress is unknown. */
export function ProgressBar({ percent, label }: BarProps) {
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
        style={percent === null ? undefined : { width: `${Math.min(100, Math.max(0, percent))}%` }}
      />
    </div>
  );
}
