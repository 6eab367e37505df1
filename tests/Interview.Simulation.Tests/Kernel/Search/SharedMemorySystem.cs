using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Kernel.Search;

/// <summary>
/// Three processes that each run a short random program on three variables. A state is a text: the number of steps
/// done by each process, then the values. An action is the number of a step. Each reads a
/// variable and writes one; steps of different processes are independent if neither writes what the other uses.
/// </summary>
/// <param name="program">Arbitrary numbers that encode the steps, assigned to the processes round-robin.</param>
internal sealed class SharedMemorySystem(int[] program)
    : ISystem<string, int>, IIndependence<int>
{
    private const int Processes = 3;
    private const int Variables = 3;
    private const int MaxSteps = 12;

    public string Initial => "000000";

    public void Enabled(in string state, ICollection<int> into)
    {
        for (var process = 0; process < Processes; process++)
        {
            var step = ((state[process] - '0') * Processes) + process;
            if (step < Math.Min(program.Length, MaxSteps))
            {
                into.Add(step);
            }
        }
    }

    public bool TryApply(in string state, in int action, out string next)
    {
        var text = state.ToCharArray();
        var read = text[Processes + ReadBy(action)];
        var number = program[action] / (Variables * Variables);
        text[action % Processes]++;
        text[Processes + WrittenBy(action)] = (number % 3) switch
        {
            0 => (char)('0' + (number / 3 % 3)),
            1 => (char)('0' + ((read - '0' + 1) % 3)),
            _ => '2',
        };
        next = new string(text);

        // A third of the steps wait until what they read is not 0.
        return number % 3 != 2 || read != '0';
    }

    public ulong Fingerprint(in string state) => Interview.Simulation.Kernel.Fingerprint.Of(state);

    public bool AreIndependent(in int one, in int other) =>
        one % Processes != other % Processes
        && WrittenBy(one) != WrittenBy(other)
        && WrittenBy(one) != ReadBy(other)
        && ReadBy(one) != WrittenBy(other);

    private int ReadBy(int step) => program[step] % Variables;

    private int WrittenBy(int step) => program[step] / Variables % Variables;
}
