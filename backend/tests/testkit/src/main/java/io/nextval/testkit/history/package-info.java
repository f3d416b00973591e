/**
 * The history checker: from what clients saw, it decides whether the guarantees were held.
 *
 * <p>Record with a {@link io.nextval.testkit.history.HistoryRecorder}, one {@link
 * io.nextval.testkit.history.HistoryRecorder.Call} for each request; then {@link
 * io.nextval.testkit.history.HistoryChecker#check} gives a {@link
 * io.nextval.testkit.history.Report}. It knows nothing of the server: only invocation times, return
 * times and values.
 */
@NullMarked
package io.nextval.testkit.history;

import org.jspecify.annotations.NullMarked;
