import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import { encryptedColumns } from "#core/kernel/encryption/encrypted-columns.ts";
import { type SecretBox, tryDecryptSecret } from "#core/kernel/encryption/secret-box.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { type RequestDetails, requestDetails } from "./request-details.ts";
import type { ApprovalRecord } from "./store.ts";

const getContext = encryptedColumns.Approval.sealedInput;
const storedInput = defineStoredJson("a change that waits for approval", z.looseObject({}));
/** Only these fields leave a stored input, because the rest of it can contain a secret. */
const shownInput = defineStoredJson(
  "a change that waits for approval",
  z.object({ accepted: z.array(z.string()).optional(), requestDetails: requestDetails.optional() }),
);

/** The inputs of waiting requests. They are encrypted, because a change of settings can contain a token or a key. */
export function createRequestInputs(box: SecretBox) {
  const tryDecrypt = ({ id, sealedInput }: ApprovalRecord): string | null =>
    sealedInput === null ? null : tryDecryptSecret(box, sealedInput, getContext(id));

  return {
    encrypt: (id: string, input: object, requestDetails: RequestDetails | undefined): string =>
      box.encrypt(JSON.stringify({ ...input, requestDetails }), getContext(id)),

    /** @throws AppError if it is unreadable. */
    decrypt({ id, sealedInput }: ApprovalRecord): object {
      const { requestDetails: _, ...input } = storedInput.read(
        box.decrypt(sealedInput ?? "", getContext(id)),
      );
      return input;
    },

    /** A request with an unreadable input is still listed, so that users can decline it. */
    readShown: (request: ApprovalRecord) => shownInput.readOr(tryDecrypt(request), {}),

    /** A second attempt can have another reason, such as the address of another CI job. */
    isSame(request: ApprovalRecord, input: object): boolean {
      const [stored, repeated] = [tryDecrypt(request), JSON.stringify(input)].map((json) => ({
        ...storedInput.readOr(json, { isUnreadable: true }),
        reason: null,
        requestDetails: null,
      }));
      return isDeepStrictEqual(stored, repeated);
    },
  };
}
