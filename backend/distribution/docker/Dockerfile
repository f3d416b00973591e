# Image of a Nextval node, built in the root directory of the unpacked archive:
#
#   docker build -f docker/Dockerfile -t nextval/nextval:0.10.0 .
#
# In the source tree, `backend/bin/nextval version` builds that directory in backend/distribution/target.
#
# BASE_IMAGE is any image with a JRE, 17 or newer, and a shell.
ARG BASE_IMAGE=eclipse-temurin:25-jre

FROM ${BASE_IMAGE} AS unpacked
# .dockerignore selects the files.
COPY . /opt/nextval
COPY docker/entrypoint docker/healthcheck /opt/nextval/bin/
COPY docker/container.properties /opt/nextval/conf/
# The archive may have been unpacked with any umask, or on a file system without modes.
RUN rm -r /opt/nextval/docker && chmod -R u=rwX,go=rX /opt/nextval && chmod 0755 /opt/nextval/bin/*

FROM ${BASE_IMAGE}
# Edit /etc/passwd directly, because not every base image has useradd.
RUN echo 'nextval:x:10001:' >> /etc/group \
    && echo 'nextval:x:10001:10001:Nextval:/var/lib/nextval:/bin/sh' >> /etc/passwd \
    && mkdir -p /var/lib/nextval \
    && chown 10001:10001 /var/lib/nextval \
    && chmod 0700 /var/lib/nextval
COPY --from=unpacked /opt/nextval /opt/nextval
RUN /opt/nextval/bin/nextval prepare
ENV PATH=/opt/nextval/bin:$PATH \
    NEXTVAL_CONFIG=/opt/nextval/conf/container.properties
USER 10001:10001
WORKDIR /var/lib/nextval
VOLUME /var/lib/nextval
# client port, Raft port, HTTP port
EXPOSE 7650 7651 7652
HEALTHCHECK --interval=5s --timeout=5s --start-period=60s --retries=3 CMD ["healthcheck"]
STOPSIGNAL SIGTERM
ENTRYPOINT ["entrypoint"]
CMD ["server"]
