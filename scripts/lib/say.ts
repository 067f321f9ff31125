/**
 * Shows progress for users and logs. On a terminal, the bottom line shows the running steps. Elsewhere, each step
 * prints a line at its start and end, and occasionally in between.
 */
const frames = "⠋⠙⠹⠸⠼⠴⠦⠧⠇⠏";
const frameMs = 120;
const signOfLifeMs = 20_000;
const colours = { green: 32, red: 31, yellow: 33, dim: 2, bold: 1 };

export type TextColour = keyof typeof colours;
export type ProgressStream = { write: (text: string) => unknown; isTTY?: boolean; columns?: number };
type Looks = { live?: boolean; colour?: boolean };

/** "0.4 s", "12 s", "2 min 05 s" */
export function formatDuration(ms: number): string {
  if (ms < 9_950) return `${(ms / 1_000).toFixed(1)} s`;
  const seconds = Math.round(ms / 1_000);
  if (seconds < 60) return `${seconds} s`;
  return `${Math.floor(seconds / 60)} min ${String(seconds % 60).padStart(2, "0")} s`;
}

export class ProgressStep {
  #progress: Progress;
  #startedAt: number;
  #now: () => number;
  #saidAt: number;
  readonly name: string;
  text = "";

  constructor(progress: Progress, name: string, now: () => number) {
    this.#progress = progress;
    this.#now = now;
    this.#startedAt = now();
    this.#saidAt = this.#startedAt;
    this.name = name;
  }

  getElapsedMs(): number {
    return this.#now() - this.#startedAt;
  }

  /** The step's current activity: live on a terminal, and occasionally as a line in a log. */
  detail(text: string): void {
    this.text = text.trim();
  }

  /** The line for a log, or null if the last one is recent. */
  takeSignOfLife(): string | null {
    if (this.#now() - this.#saidAt < signOfLifeMs) return null;
    this.#saidAt = this.#now();
    return `  ${this.name}, ${formatDuration(this.getElapsedMs())}${this.text === "" ? "" : `: ${this.text}`}`;
  }

  done(note = ""): void {
    this.#progress.end(this, "✓", "green", note);
  }

  fail(note = ""): void {
    this.#progress.end(this, "✗", "red", note);
  }
}

export class Progress {
  #stream: ProgressStream = process.stdout;
  #live = false;
  #colour = false;
  #now: () => number;
  #active = new Set<ProgressStep>();
  #timer: NodeJS.Timeout | null = null;
  #frame = 0;
  #lineShown = false;

  constructor({
    stream = process.stdout,
    live,
    colour,
    now = Date.now,
  }: Looks & { stream?: ProgressStream; now?: () => number } = {}) {
    this.#now = now;
    this.showOn(stream, { live, colour });
  }

  showOn(stream: ProgressStream, { live, colour }: Looks = {}): void {
    this.#stream = stream;
    this.#live = live ?? (stream.isTTY === true && !process.env.CI);
    this.#colour = colour ?? (stream.isTTY === true && !process.env.NO_COLOR);
  }

  paint(colour: TextColour, text: string): string {
    return this.#colour ? `\u001b[${colours[colour]}m${text}\u001b[0m` : text;
  }

  /** Prints a line above the running steps. */
  say(text = ""): void {
    this.#clearLine();
    this.#stream.write(`${text}\n`);
    this.#drawLine();
  }

  begin(name: string): ProgressStep {
    const step = new ProgressStep(this, name, this.#now);
    this.#active.add(step);
    if (!this.#live) this.say(`… ${name}`);
    // The timer must not keep the process alive.
    this.#timer ??= setInterval(() => this.#tick(), this.#live ? frameMs : 1_000).unref();
    return step;
  }

  end(step: ProgressStep, mark: string, colour: TextColour, note: string): void {
    this.#active.delete(step);
    const time = this.paint("dim", formatDuration(step.getElapsedMs()));
    this.say(`${this.paint(colour, mark)} ${step.name}  ${time}${note === "" ? "" : `  ${note}`}`);
    if (this.#active.size > 0 || this.#timer === null) return;
    clearInterval(this.#timer);
    this.#timer = null;
  }

  #tick(): void {
    this.#frame += 1;
    if (this.#live) {
      this.#clearLine();
      this.#drawLine();
      return;
    }
    for (const step of this.#active) {
      const line = step.takeSignOfLife();
      if (line !== null) this.say(line);
    }
  }

  #clearLine(): void {
    if (!this.#lineShown) return;
    this.#stream.write("\r\u001b[K");
    this.#lineShown = false;
  }

  #drawLine(): void {
    if (!this.#live || this.#active.size === 0) return;
    const parts = [...this.#active].map((step) =>
      [step.name, formatDuration(step.getElapsedMs()), step.text].filter((part) => part !== "").join(" · "),
    );
    const widthMax = (this.#stream.columns || 80) - 3;
    const frame = frames.charAt(this.#frame % frames.length);
    this.#stream.write(`${this.paint("dim", frame)} ${parts.join("  |  ").slice(0, widthMax)}`);
    this.#lineShown = true;
  }
}

// After the terminal has closed, the process must still clean up instead of crashing.
process.stdout.on("error", () => {});
process.stderr.on("error", () => {});

/** Shared by all commands, so that their lines don't mix. */
export const progress = new Progress();

export function say(text?: string): void {
  progress.say(text);
}

/** Runs `work(step)` as a step; its answer, when a text, is the note behind the tick. */
export async function withStep<Result>(
  name: string,
  work: (step: ProgressStep) => Promise<Result>,
): Promise<Result> {
  const step = progress.begin(name);
  try {
    const answer = await work(step);
    step.done(typeof answer === "string" ? answer : "");
    return answer;
  } catch (error) {
    step.fail();
    throw error;
  }
}
