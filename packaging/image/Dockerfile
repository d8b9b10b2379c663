# "./bookpost package image" copies this file to target/dist/image, next to the application.
FROM debian:13-slim

RUN useradd --uid 10001 --user-group --home-dir /var/lib/bookpost --shell /usr/sbin/nologin bookpost \
 && install -d -o bookpost -g bookpost -m 700 /var/lib/bookpost
COPY bookpost /opt/bookpost

ENV PATH=/opt/bookpost/bin:/usr/bin:/bin BOOKPOST_DATA_DIR=/var/lib/bookpost BOOKPOST_HTTP_HOST=0.0.0.0
USER 10001:10001
WORKDIR /var/lib/bookpost
VOLUME /var/lib/bookpost
EXPOSE 8080

HEALTHCHECK --interval=10s --start-period=2m CMD ["bash", "-c", \
  "exec 3<>/dev/tcp/127.0.0.1/${BOOKPOST_MANAGEMENT_PORT:-${BOOKPOST_HTTP_PORT:-8080}} \
  && printf 'GET /health/ready HTTP/1.0\\r\\n\\r\\n' >&3 && head -n 1 <&3 | grep -q ' 200'"]
ENTRYPOINT ["bookpost"]
CMD ["serve"]
