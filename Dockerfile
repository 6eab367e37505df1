# Each step can also be done by hand: build with the SDK, copy the result, run as an ordinary user.

FROM mcr.microsoft.com/dotnet/sdk:11.0 AS build
WORKDIR /source
COPY . .
# /operating shows it after the version; the image is built without .git.
ARG COMMIT
RUN dotnet publish src/Interview.Web --configuration Release --output /app -p:SourceRevisionId="$COMMIT"

FROM mcr.microsoft.com/dotnet/aspnet:11.0
RUN apt-get update \
    && apt-get install --yes --no-install-recommends curl postgresql-client \
    && rm -rf /var/lib/apt/lists/* \
    && mkdir --mode 700 /data \
    && chown "$APP_UID" /data
COPY --from=build /app /app
USER $APP_UID
ENV ASPNETCORE_HTTP_PORTS=8080 \
    ConnectionStrings__Interview="Data Source=/data/interview.db" \
    DOTNET_gcServer=0 \
    DOTNET_GCgen0size=0x1000000
VOLUME /data
EXPOSE 8080
HEALTHCHECK --start-period=10s CMD curl --fail --silent --output /dev/null http://localhost:8080/healthz
ENTRYPOINT ["dotnet", "/app/Interview.Web.dll"]
