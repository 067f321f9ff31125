// Browser-safe.

/** Caches the result per name, because records of one kind have the same names a million times. */
export class BoundedMemo<Answer> {
  private readonly known = new Map<string, Answer>();
  private readonly find: (name: string) => Answer;

  constructor(find: (name: string) => Answer) {
    this.find = find;
  }

  get(name: string): Answer {
    let answer = this.known.get(name);
    if (answer === undefined) {
      answer = this.find(name);
      if (this.known.size >= 4096) this.known.clear();
      this.known.set(name, answer);
    }
    return answer;
  }
}
