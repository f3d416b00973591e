package io.nextval.server.endpoint.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.util.AsciiString;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.sockets.GracefulClose;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;

/**
 * Handles the requests of one connection in order, reading the next after the previous one is
 * answered. Runs on the connection's event loop; replies may be built on other threads.
 */
final class HttpExchanges extends SimpleChannelInboundHandler<HttpObject> {
    private static final Logger LOG = LoggerFactory.getLogger(HttpExchanges.class);

    /**
     * The Content-Security-Policy of every response: a page may load only this port's own
     * resources, and no page may embed it in a frame.
     */
    private static final AsciiString POLICY =
            AsciiString.cached(
                    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
                            + " connect-src 'self'; base-uri 'none'; form-action 'none';"
                            + " frame-ancestors 'none'");

    private static final HttpHeaders OF_EVERY_RESPONSE =
            new DefaultHttpHeaders()
                    .set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
                    .set(HttpHeaderNames.CONTENT_SECURITY_POLICY, POLICY)
                    .set(
                            AsciiString.of("cross-origin-resource-policy"),
                            AsciiString.of("same-origin"))
                    .set(AsciiString.of("referrer-policy"), AsciiString.of("no-referrer"))
                    .set(AsciiString.of("x-content-type-options"), AsciiString.of("nosniff"));

    /** Handles complete requests. */
    @FunctionalInterface
    interface Answers {
        /** Answers one request, whose body is empty unless it is a call. */
        CompletableFuture<HttpReply> answer(Channel channel, HttpRequest head, String body);
    }

    private final HttpConnections connections;
    private final RequestDecoder decoder;
    private final Answers answers;
    private @Nullable HttpRequest request;
    private RequestBody body = new RequestBody(0);

    /** Whether the connection's last reply has been chosen. */
    private boolean ended;

    /** Whether the current request is a HEAD, whose response has no body. */
    private boolean headOnly;

    HttpExchanges(HttpConnections connections, RequestDecoder decoder, Answers answers) {
        this.decoder = decoder;
        this.connections = connections;
        this.answers = answers;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (ended) {
            return;
        }
        if (part instanceof HttpRequest head) {
            headOnly = HttpMethod.HEAD.equals(head.method());
        }
        if (part.decoderResult().isFailure()) {
            end(context, malformed(part.decoderResult().cause()));
        } else if (part instanceof HttpRequest head) {
            begin(context, head);
        }
        HttpRequest begun = request;
        if (begun == null || ended) {
            return;
        }
        if (part instanceof HttpContent content) {
            if (!body.hasRoomFor(content.content().readableBytes())) {
                end(context, tooMuch(begun));
                return;
            }
            body.add(content.content());
        }
        if (part instanceof LastHttpContent) {
            request = null;
            decoder.pause();
            if (ApiDispatcher.isApiRequest(begun)) {
                connections.awaitCall(context.channel());
            } else {
                connections.awaitAnswer(context.channel());
            }
            if (!ended) {
                answer(context, begun, body.text());
            }
            body = new RequestBody(0);
        }
    }

    private static HttpReply malformed(Throwable cause) {
        if (cause instanceof TooLongHttpLineException) {
            return HttpReply.text(414, "the URL is too long");
        }
        return cause instanceof TooLongHttpHeaderException
                ? HttpReply.text(431, "the headers are too long")
                : HttpReply.text(400, "malformed HTTP request");
    }

    private void begin(ChannelHandlerContext context, HttpRequest head) {
        boolean call = ApiDispatcher.isApiRequest(head);
        boolean reads =
                HttpMethod.GET.equals(head.method()) || HttpMethod.HEAD.equals(head.method());
        body = new RequestBody(call ? ServerLimits.HTTP_BODY_BYTES.value() : 0);
        if (!call && !reads) {
            end(
                    context,
                    HttpReply.text(405, "this path accepts only GET and HEAD")
                            .with("Allow", "GET, HEAD"));
        } else if (!body.hasRoomFor(HttpUtil.getContentLength(head, 0L))) {
            end(context, tooMuch(head));
        } else {
            request = head;
            if (HttpUtil.is100ContinueExpected(head)) {
                var unused =
                        context.writeAndFlush(
                                new DefaultFullHttpResponse(
                                        HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
            }
        }
    }

    private static HttpReply tooMuch(HttpRequest head) {
        return ApiDispatcher.isApiRequest(head)
                ? ProblemDetails.of(
                        413,
                        "the request body exceeds the limit of "
                                + ServerLimits.HTTP_BODY_BYTES.value()
                                + " bytes",
                        "",
                        "")
                : HttpReply.text(413, "this path accepts no request body");
    }

    private void answer(ChannelHandlerContext context, HttpRequest asked, String text) {
        CompletableFuture<HttpReply> answer;
        try {
            answer = answers.answer(context.channel(), asked, text);
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        boolean stays =
                HttpUtil.isKeepAlive(asked) && asked.protocolVersion().equals(HttpVersion.HTTP_1_1);
        var unused =
                answer.exceptionally(HttpExchanges::failed)
                        .thenApply(
                                made ->
                                        ApiDispatcher.isApiRequest(asked)
                                                ? ProblemDetails.of(made)
                                                : made)
                        .thenAcceptAsync(made -> send(context, made, stays), context.executor());
    }

    private static HttpReply failed(Throwable problem) {
        Throwable cause = problem instanceof CompletionException ? problem.getCause() : problem;
        if (cause instanceof RejectedExecutionException) {
            return stopping();
        }
        LOG.warn("an HTTP request failed", problem);
        return HttpReply.text(500, "internal error; see the node's log");
    }

    static HttpReply stopping() {
        return HttpReply.text(503, "this node is stopping");
    }

    private void end(ChannelHandlerContext context, HttpReply answer) {
        decoder.discard();
        send(context, answer, false);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof HttpConnections.Overload overload) {
            end(context, overload.reply());
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    private void send(ChannelHandlerContext context, HttpReply answer, boolean keepAlive) {
        if (ended) {
            return;
        }
        boolean stays =
                keepAlive
                        && !connections.isStopping()
                        && !"close".equals(answer.headers().get("Connection"));
        ended = !stays;
        if (context.executor().isShuttingDown()) {
            return; // the connection closes with its event loop, and Netty would log an error
        }
        DefaultFullHttpResponse response =
                new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1,
                        HttpResponseStatus.valueOf(answer.status()),
                        headOnly ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(answer.body()));
        HttpHeaders headers = response.headers();
        headers.set(HttpHeaderNames.CONTENT_TYPE, answer.contentType())
                .setInt(HttpHeaderNames.CONTENT_LENGTH, answer.body().length)
                .add(OF_EVERY_RESPONSE);
        answer.headers().forEach(headers::set);
        HttpUtil.setKeepAlive(response, stays);
        var unused = context.writeAndFlush(response).addListener(done -> written(context, stays));
    }

    /** Continues in a later task, because a reply may be written while its request is decoded. */
    private void written(ChannelHandlerContext context, boolean stays) {
        if (stays && !connections.isStopping()) {
            connections.awaitNextRequest(context.channel());
            context.executor().execute(() -> decoder.resume(context));
        } else {
            decoder.drain();
            connections.awaitClose(context.channel());
            GracefulClose.begin(context.channel());
        }
    }

    /** A connection that was reset, or TLS that failed. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var unused = context.close();
    }
}
