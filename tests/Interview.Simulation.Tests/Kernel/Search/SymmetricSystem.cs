using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Kernel.Search;

/// <summary>
/// Three processes that run one random program on a shared variable. A state is a text: the local states of the
/// processes, each a letter a to c, and the variable, a digit 0 to 2.
/// </summary>
/// <param name="cells">Arbitrary numbers that encode two transitions for each local state and variable value.</param>
internal sealed class SymmetricSystem(int[] cells) : ISystem<string, int>, ICanonical<string>
{
    private const int Processes = 3;
    private const int Values = 3;
    private const int Ways = 2;

    public string Initial => "aaa0";

    public void Enabled(in string state, ICollection<int> into)
    {
        for (var process = 0; process < Processes; process++)
        {
            for (var way = 0; way < Ways; way++)
            {
                into.Add((process * Ways) + way);
            }
        }
    }

    public bool TryApply(in string state, in int action, out string next)
    {
        next = state;
        var index = ((((state[action / Ways] - 'a') * Values) + state[^1] - '0') * Ways) + (action % Ways);
        if (index >= cells.Length || cells[index] % 10 == 9)
        {
            return false;
        }

        var text = state.ToCharArray();
        text[action / Ways] = (char)('a' + (cells[index] % 9 / Values));
        text[^1] = (char)('0' + (cells[index] % 9 % Values));
        next = new string(text);
        return true;
    }

    public ulong Fingerprint(in string state) => Interview.Simulation.Kernel.Fingerprint.Of(state);

    public string Canonical(in string state) => string.Concat(state[..Processes].Order()) + state[^1];
}
