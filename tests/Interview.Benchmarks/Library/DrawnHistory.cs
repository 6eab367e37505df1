using System.Globalization;
using Interview.Simulation.Histories;
using Interview.Simulation.Kernel;

namespace Interview.Benchmarks.Library;

/// <summary>Generates random linearizable histories of registers or strings.</summary>
internal static class DrawnHistory
{
    /// <summary>
    /// Returns overlapping operations that take effect at their midpoints, so that they're linearizable.
    /// </summary>
    /// <remarks>Half of them are reads. With appends, only a tenth of the rest replaces the whole text.</remarks>
    public static Operation<Request, string>[] Of(
        int operations, int clients, int keys, ulong seed, bool hasAppends = false)
    {
        var random = new Xoshiro256(seed);
        var values = Enumerable.Repeat(hasAppends ? "" : "0", keys).ToArray();
        var history = new Operation<Request, string>[operations];

        // A client's turn comes every 10 units for each client, so that an operation ends before its next begins.
        var longest = 5 * (clients - 1);
        for (var i = 0; i < operations; i++)
        {
            var (effect, key) = (10L * i, random.Below(keys));
            var (before, after) = (random.Below(longest), random.Below(longest));
            var name = key.ToString(CultureInfo.InvariantCulture);
            var value = hasAppends ? $"v{i};" : $"{i}";
            var request = Request.Write(name, value);
            if (random.Below(2) == 0)
            {
                request = Request.Read(name);
            }
            else if (hasAppends && random.Below(10) > 0)
            {
                request = new Request(Verb.Append, name, value);
            }

            values[key] = (request.Verb == Verb.Write ? "" : values[key]) + request.Value;
            var answer = request.Verb == Verb.Read ? values[key] : Request.Done;
            var client = (i % clients).ToString(CultureInfo.InvariantCulture);
            history[i] = Operation.Returned(client, effect - before, effect + after, request, answer);
        }

        return history;
    }
}
