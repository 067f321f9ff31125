/** Like `Promise.all`, but a failure waits for the other work, so that none of it outlives the caller. */
export async function settleAllThenThrowIfFailed<Work extends readonly unknown[] | []>(work: Work) {
  await Promise.allSettled(work);
  return Promise.all(work);
}
