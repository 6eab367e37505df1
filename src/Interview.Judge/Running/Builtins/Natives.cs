using Interview.Judge.Running.Values;

namespace Interview.Judge.Running.Builtins;

/// <summary>Adds built-in functions to modules or classes.</summary>
internal sealed class Natives(Machine machine, params Namespace[] homes)
{
    /// <summary>Registers all built-in functions with a new machine.</summary>
    public static void Define(Machine machine)
    {
        Functions.Define(machine);
        Constructors.Define(machine);
        SequenceMethods.Define(machine);
        TableMethods.Define(machine);
        TextMethods.Define(machine);
        Intrinsics.Define(machine);
    }

    /// <summary>Adds a function to a module, or a method to a class.</summary>
    public Natives Add(string header, NativeBody body, string? hook = null) => Add(header, body, hook, isQuiet: false);

    /// <summary>Adds a function that never reads its arguments' contents.</summary>
    public Natives AddOpaque(string header, NativeBody body, string? hook = null) =>
        Add(header, body, hook, isQuiet: true);

    /// <summary>Adds a function that returns None.</summary>
    public Natives AddCommand(string header, Action<Machine, Value[]> body) => Add(header, (m, a) =>
    {
        body(m, a);
        return Value.None;
    });

    public Natives AddConstant(string name, Value value)
    {
        foreach (var home in homes)
        {
            home.Constants[machine.Pool.Text(name).Bits] = value;
        }

        return this;
    }

    private Natives Add(string header, NativeBody body, string? hook, bool isQuiet)
    {
        foreach (var home in homes)
        {
            var native = machine.Pool.Define(
                new Native(header, body, home as Class) { Hook = hook, IsQuiet = isQuiet });
            home.Constants[machine.Pool.Text(native.Name).Bits] = native.Value;
        }

        return this;
    }
}
