package io.nextval.server.config;

import io.nextval.testkit.SourceTree;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Maps each limit to the test that exceeds it. */
final class LimitTests {
    private static final List<String> DIRECTORIES =
            List.of(
                    "tests/system/src/test",
                    "server/src/test",
                    "state-machine/src/test",
                    "../sql/src/test/java/io/nextval/sql");

    private LimitTests() {}

    /** The test, as {@code Class.method}. */
    static String of(ServerLimits limit) {
        return switch (limit) {
            case HANDSHAKE_MILLIS -> "LimitsIT.timesOutASlowSenderLikeASilentClient";
            case HANDSHAKE_FRAME_BYTES -> "LimitsIT.refusesALongFrameBeforeTheLogin";
            case FRAME_BYTES -> "LimitsIT.refusesAFrameOfTwoGigabytesBeforeAndAfterTheLogin";
            case CONNECTIONS -> "AdmissionTest.limitsTheConnections";
            case LOGINS_PER_ADDRESS -> "LimitsIT.refusesTooManyPendingLoginsFromOneAddress";
            case LOGINS -> "AdmissionTest.limitsTheLoginsOfAllAddresses";
            case TLS_HANDSHAKES_WAITING ->
                    "TlsHandshakesTest.endsAConnectionBeyondTheHandshakesThatMayWait";
            case REFUSALS -> "AdmissionTest.closesWithoutAWordWhenTooManyAreBeingRefused";
            case FORWARDED_CONNECTIONS -> "ForwarderIT.limitsTheForwardedConnections";
            case FORWARD_CONNECT_MILLIS -> "ForwarderIT.givesUpOnANodeThatAcceptsNoConnection";
            case FORWARDED_STALL_MILLIS -> "ForwarderIT.closesBothEndsIfOneDoesNotReadForTooLong";
            case LOGIN_DELAY_MILLIS ->
                    "HandshakeTest.delaysRepeatedFailuresButNotTheCorrectPassword";
            case LOGIN_FAILURES -> "FailedLoginsTest.forgetsTheQuietestWhenThereAreTooMany";
            case LOGIN_FAILURE_MILLIS -> "FailedLoginsTest.forgetsAfterAWhile";
            case REFUSED_LOGIN_LINES -> "AuditLogTest.logsOnlyTheCountOfFurtherRefusedLogins";
            case SCRAM_ITERATIONS_MIN -> "ScramTest.refusesTooFewAndTooManyIterations";
            case SCRAM_ITERATIONS_MAX -> "ScramTest.refusesTooFewAndTooManyIterations";
            case PASSWORD_CHARS -> "ScramTest.refusesAnEmptyAndATooLongPassword";
            case REQUESTS_PER_CONNECTION -> "LimitsIT.refusesTooManyRequestsWithoutAnAnswer";
            case LARGE_FRAME_BYTES ->
                    "FrameDecoderTest.closesAConnectionWhoseLargeFrameArrivesTooSlowly";
            case LARGE_FRAMES_BYTES -> "LimitsIT.refusesLargeFramesBeyondTheMemoryForThem";
            case LARGE_FRAME_MILLIS ->
                    "FrameDecoderTest.closesAConnectionWhoseLargeFrameArrivesTooSlowly";
            case UNREAD_REPLY_BYTES -> "LimitsIT.endsAConnectionThatReadsNothing";
            case UNREAD_REPLY_MILLIS -> "LimitsIT.endsAConnectionThatReadsNothingForTooLong";
            case UNREAD_REPLIES_BYTES ->
                    "LimitsIT.disconnectsClientsWhoseUnreadRepliesExceedTheTotalLimit";
            case HTTP_CONNECTIONS -> "HttpLimitsIT.answersTheConnectionThatANewOneDisplaces";
            case HTTP_PAGES -> "HttpLimitsIT.answersThePageRequestThatANewOneDisplaces";
            case HTTP_SMALL_REQUEST_BYTES, HTTP_LARGE_REQUESTS ->
                    "HttpLimitsIT.limitsOnlyLargeRequests";
            case HTTP_MILLIS -> "HttpPortIT.timesOutAnIncompleteRequest";
            case HTTP_IDLE_MILLIS -> "HttpConnectionsTest.endsAConnectionThatIsNotUsedAgain";
            case HTTP_ANSWER_MILLIS -> "HttpPortIT.closesAConnectionWhoseResponseIsNotReadyInTime";
            case HTTP_HEADER_BYTES -> "HttpPortIT.refusesOversizedAndMalformedRequests";
            case HTTP_BODY_BYTES -> "HttpCallsIT.refusesABodyThatIsTooLongOrNotAForm";
            case HTTP_CALLS -> "HttpLimitsIT.refusesCallsBeyondTheLimitButNoHealthCheck";
            case HTTP_CALL_MILLIS ->
                    "LostMajorityIT.callsFailWithAnErrorAndDoNotBlockOtherRequests";
            case HTTP_COUNT -> "SequenceApiIT.givesExactlyTheResponsesOfTheOpenApiFile";
            case PASSWORDS_WAITING -> "PasswordLoginsTest.refusesPasswordsBeyondThoseThatMayWait";
            case PASSWORDS_PER_ADDRESS -> "PasswordLoginsTest.checksFewPasswordsAtOnce";
            case POSTGRES_MESSAGE_BYTES -> "FrontendFuzzTest.refusesALongMessageBeforeItHasCome";
            case POSTGRES_STATEMENT_CHARS ->
                    "PgjdbcIT.refusesStatementsBeyondTheCapacityOfAConnection";
            case GATEWAY_CALLS -> "GatewayTest.refusesWorkBeyondWhatMayRunAndWait";
            case GATEWAY_CALLS_WAITING -> "GatewayTest.refusesWorkBeyondWhatMayRunAndWait";
            case STATEMENTS_WAITING ->
                    "WaitingStatementsIT.refusesStatementsBeyondThoseThatMayWaitAndAnswersTheRest";
            case STATEMENT_CHARS ->
                    "ParserLimitsTest.statementOfTheGreatestLengthIsParsedAndALongerOneIsRefused";
            case REQUESTS_PER_GROUP -> "ProposerTest.refusesRequestsOnlyWhileTheQueueIsFull";
            case READS_WAITING -> "LinearizableReadsTest.refusesReadsWhenTheQueueIsFull";
            case HELD_ANSWERS -> "HeldAnswersTest.takesNoMoreThanTheLimit";
            case VALUES_PER_REQUEST -> "RawClientIT.givesOutNoMoreValuesInOneRequestThanTheLimit";
            case RESULT_ROWS -> "CatalogQueriesTest.endsResultsThatAreTooLarge";
            case RESULT_BYTES -> "CatalogQueriesTest.endsResultsThatAreTooLarge";
            case QUERY_BYTES -> "CatalogQueriesTest.endsSortsThatNeedTooMuchMemory";
            case PLAN_MILLIS -> "WorstQueriesTest.planningEndsAtItsDeadline";
            case QUERIES_RUNNING ->
                    "WaitingStatementsIT.refusesQueriesBeyondThoseThatMayRunAndAnswersTheRest";
            case QUERIES_WAITING ->
                    "WaitingStatementsIT.refusesQueriesBeyondThoseThatMayWaitForTheirPlans";
            case QUERY_MILLIS -> "CatalogQueriesTest.endsQueriesThatRunForTooLong";
            case NAME_BYTES -> "CommandTest.takesNamesUpToTheLimitInBytes";
            case COMMENT_BYTES -> "CommandTest.takesCommentsUpToTheLimitInBytes";
            case KEY_BYTES -> "CommandTest.takesKeysUpToTheLimitInBytes";
            case KEYS -> "LimitsTest.refusesNewKeysAtCapacityButAnswersKnownOnes";
            case ACCOUNT_BYTES_PER_GROUP ->
                    "EndedNumbersTest.drawsAreRefusedWhenAccountsReachTheGroupLimit";
            case SEQUENCES_PER_GROUP ->
                    "LimitsTest.refusesASequenceBeyondTheLimitAndRestoresAsManyAsTheLimit";
            case SCHEMAS -> "LimitsTest.refusesASchemaBeyondTheLimitAndRestoresAsManyAsTheLimit";
            case USERS -> "LimitsTest.refusesAUserBeyondTheLimitAndRestoresAsManyAsTheLimit";
            case CLIENTS_PER_GROUP -> "LimitsTest.leavesCapacityForTheClientsOfOtherUsers";
            case ANSWER_BYTES_PER_CLIENT -> "LimitsTest.keepsNoMoreAnswersOfAClientThanFit";
            case ANSWER_BYTES_PER_GROUP -> "LimitsTest.limitsTheAnswersOfOneUserAndServesTheOthers";
        };
    }

    /** Whether there is such a test. */
    static boolean exists(String test) throws IOException {
        int dot = test.indexOf('.');
        String file = test.substring(0, dot) + ".java";
        String method = "    void " + test.substring(dot + 1) + "(";
        for (String directory : DIRECTORIES) {
            try (Stream<Path> files = Files.walk(SourceTree.BACKEND.resolve(directory))) {
                for (Path found : files.filter(path -> path.endsWith(file)).toList()) {
                    if (Files.readString(found).contains(method)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }
}
