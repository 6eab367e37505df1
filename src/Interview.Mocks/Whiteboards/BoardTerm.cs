using System.Collections.Frozen;

namespace Interview.Mocks.Whiteboards;

/// <summary>A word or two that identify a kind of box.</summary>
internal sealed record BoardTerm(BoardNodeKind Kind, BoardTermRole Role)
{
    private static readonly (BoardNodeKind Kind, string Nouns, string Modifiers, string Products)[] Kinds =
    [
        (BoardNodeKind.Client,
            "client, browser",
            "user, app, phone, web, mobile, customer, owner, driver, rider, buyer, seller, viewer, visitor, "
                + "sender, recipient, trader, advertiser, merchant, device, guest, admin, player, passenger",
            "ios, android"),
        (BoardNodeKind.Balancer,
            "balancer, load balancer, lb, gateway, api gateway, proxy",
            "",
            "nginx, envoy, haproxy, alb, elb"),
        (BoardNodeKind.Service,
            "service, svc, microservice, server, worker, backend, consumer, app server, aggregator, processor, "
                + "handler, generator, scheduler, dispatcher, executor, manager, coordinator, orchestrator, crawler, "
                + "parser",
            "api, job, function",
            "lambda, flink, spark"),
        (BoardNodeKind.Cache, "cache", "", "redis, memcached, valkey, elasticache"),
        (BoardNodeKind.Database,
            "database, db, data store, outbox, warehouse",
            "store, storage, table, primary",
            "sql, nosql, postgres, postgresql, mysql, dynamo, dynamodb, cassandra, mongo, mongodb, spanner, "
                + "bigtable, clickhouse, hbase, rds, aurora, postgis, mariadb, sqlite, rdbms, scylla, scylladb, "
                + "cockroachdb, bigquery, redshift"),
        (BoardNodeKind.Replica, "replica, read replica, standby", "follower", ""),
        (BoardNodeKind.Queue,
            "queue, mq, dlq, message broker",
            "stream, topic, log, bus",
            "kafka, sqs, sns, rabbitmq, pubsub, kinesis, nats, pulsar, activemq"),
        (BoardNodeKind.Files,
            "blob, blob store, blob storage, object storage, object store, file storage, file system, cold "
                + "storage",
            "bucket",
            "s3, s3 storage, gcs, hdfs, glacier, minio"),
        (BoardNodeKind.Cdn, "cdn, edge cache, cdn cache", "edge", "cloudfront, cloudflare, fastly"),
        (BoardNodeKind.Index, "", "search, index", "elastic, elasticsearch, opensearch, lucene, solr"),
        (BoardNodeKind.ThirdParty,
            "provider, third party, psp, payment gateway, payment processor, sms gateway, email gateway",
            "external, bank",
            "stripe, paypal, twilio, sendgrid, apns, fcm"),
    ];

    private static readonly FrozenDictionary<string, BoardTerm> Terms = Kinds
        .SelectMany(entry => CreateEntries(entry.Nouns, new(entry.Kind, BoardTermRole.Noun))
            .Concat(CreateEntries(entry.Modifiers, new(entry.Kind, BoardTermRole.Modifier)))
            .Concat(CreateEntries(entry.Products, new(entry.Kind, BoardTermRole.Product))))
        .ToFrozenDictionary(StringComparer.Ordinal);

    public static BoardTerm? Find(string text) => Terms.GetValueOrDefault(ToKey(text));

    private static IEnumerable<KeyValuePair<string, BoardTerm>> CreateEntries(string words, BoardTerm term) =>
        words.Split(", ", StringSplitOptions.RemoveEmptyEntries).Select(word => KeyValuePair.Create(ToKey(word), term));

    /// <summary>Ignores spaces and plurals, but doesn't match "Following" to follower or "Logging" to log.</summary>
    private static string ToKey(string text) => text.ToLowerInvariant()
        .Replace(" ", "", StringComparison.Ordinal)
        .Replace("xes", "x", StringComparison.Ordinal)
        .TrimEnd('s');
}

internal enum BoardTermRole
{
    Noun,

    /// <summary>Counts only at the end of a name: a "click log" is a queue, but a "log shipper" isn't.</summary>
    Modifier,

    Product,
}
