using System.Collections.Immutable;

namespace Interview.Playback.Playground.Programs;

/// <summary>Sample programs for the playground.</summary>
public static class ProgramExamples
{
    public static readonly ImmutableArray<TryExample> All =
    [
        new("lost-update", "a lost update", """
            INSERT INTO posts (id, likes) VALUES (1, 0);
            promise likes = 2
            thread A
              SELECT likes FROM posts WHERE id = 1;
              UPDATE posts SET likes = :likes + 1 WHERE id = 1;
            thread B
              SELECT likes FROM posts WHERE id = 1;
              UPDATE posts SET likes = :likes + 1 WHERE id = 1;
            """),
        new("mutex", "the same with a mutex", """
            INSERT INTO posts (id, likes) VALUES (1, 0);
            mutex m
            promise likes = 2
            thread A
              lock m
              SELECT likes FROM posts WHERE id = 1;
              UPDATE posts SET likes = :likes + 1 WHERE id = 1;
              unlock m
            thread B
              lock m
              SELECT likes FROM posts WHERE id = 1;
              UPDATE posts SET likes = :likes + 1 WHERE id = 1;
              unlock m
            """),
        new("deadlock", "two locks in opposite order", """
            mutex m
            mutex n
            promise no deadlocks
            thread A
              lock m
              lock n
              unlock n; unlock m
            thread B
              lock n
              lock m
              unlock m; unlock n
            """),
        new("last-item", "check, then act", """
            INSERT INTO items (id, stock) VALUES (1, 1);
            counter sold
            promise sold <= 1 and stock >= 0
            thread A
              SELECT stock FROM items WHERE id = 1;
              require :stock >= 1; UPDATE items SET stock = :stock - 1 WHERE id = 1; count sold
            thread B
              SELECT stock FROM items WHERE id = 1;
              require :stock >= 1; UPDATE items SET stock = :stock - 1 WHERE id = 1; count sold
            """),
        new("wallet", "two transactions", """
            INSERT INTO wallets (id, balance) VALUES (1, 100);
            counter deposited hidden
            promise balance = deposited + 100
            failure "One deposit overwrites the other."
            thread Alice
              BEGIN; SELECT balance FROM wallets WHERE id = 1;
              UPDATE wallets SET balance = :balance + 10 WHERE id = 1;
              COMMIT; count deposited by 10
            thread Bob
              BEGIN; SELECT balance FROM wallets WHERE id = 1;
              UPDATE wallets SET balance = :balance + 20 WHERE id = 1;
              COMMIT; count deposited by 20
            """),
        new("redis-lock", "a Redis lock that expires", """
            counter owners hidden
            promise owners <= 1 and lock >= owners
            example AABAC
            failure "A deletes a lock that's no longer its own, so B and C both get it." when owners = 2
            failure "A deletes a lock that's no longer its own."
            thread A
              SET lock 1 NX EX 10; require :rowcount = 1
              sleep 15
              DEL lock
            thread B
              SET lock 2 NX EX 60; require :rowcount = 1; count owners
            thread C
              SET lock 3 NX EX 60; require :rowcount = 1; count owners
            """),
        new("cache", "a cache beside a database", """
            INSERT INTO products (id, price) VALUES (1, 40);
            promise cached != 40
            failure "The cache keeps the old price."
            thread Reader
              GET cached; require :cached IS NULL
              SELECT price FROM products WHERE id = 1;
              SET cached :price
            thread Writer
              UPDATE products SET price = 45 WHERE id = 1;
              DEL cached
            """),
    ];
}
