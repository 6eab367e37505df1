using System.Globalization;
using System.Numerics;

namespace Interview.Simulation.Clusters;

/// <summary>Argument checks shared by the timed and untimed drivers.</summary>
internal static class Cluster
{
    /// <summary>Throws if a value is outside an inclusive range.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is out of range.</exception>
    public static void CheckRange(double value, double min, double max, string name)
    {
        var isInRange = value >= min && value <= max;
        if (!isInRange)
        {
            throw new ArgumentOutOfRangeException(
                name,
                value,
                string.Create(CultureInfo.InvariantCulture, $"{name} is {value} but must be from {min} to {max}."));
        }
    }

    /// <summary>Returns the value, or throws if it is outside an inclusive range.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is out of range.</exception>
    public static T InRange<T>(T value, double min, double max, string name)
        where T : INumber<T>
    {
        CheckRange(double.CreateChecked(value), min, max, name);
        return value;
    }

    /// <summary>Throws if a message's receiver doesn't exist.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The receiver isn't a valid process index.</exception>
    public static void CheckReceiver(int receiver, int processes)
    {
        if (receiver < 0 || receiver >= processes)
        {
            throw new ArgumentOutOfRangeException(
                nameof(receiver), receiver, $"The receiver is {receiver} but must be from 0 to {processes - 1}.");
        }
    }
}
