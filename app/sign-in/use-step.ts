import { useState } from "react";
import { type ActionResult, awaitActionData } from "#app/_client/server-actions/action-result.ts";

type Ends<Input, Answer> = {
  done: (answer: Answer, input: Input) => void;
  failed?: () => void;
};

/**
 * Sends one step to the server. Stays busy after a response until the next page or step is shown. null means that the
 * user cancelled.
 */
export function useSignInStep<Input, Answer>(
  ask: (input: Input) => Promise<ActionResult<Answer | null>>,
  ends: Ends<Input, Answer>,
) {
  const [state, setState] = useState<{ busy: boolean; error: unknown }>({ busy: false, error: null });
  async function submitStep(input: Input): Promise<void> {
    setState({ busy: true, error: null });
    try {
      const answer = await awaitActionData(ask(input));
      if (answer === null) setState({ busy: false, error: null });
      else ends.done(answer, input);
    } catch (error) {
      setState({ busy: false, error });
      ends.failed?.();
    }
  }
  return { ...state, submitStep, forget: () => setState({ busy: false, error: null }) };
}
